// The script of every static page, built as site/site.js. It runs in <head>.
import { setUpSearchDialog } from './searchDialog.ts';
import './header.css';
import './finder.css';

document.documentElement.classList.add('scripted');
document.addEventListener('DOMContentLoaded', setUpSearchDialog);
