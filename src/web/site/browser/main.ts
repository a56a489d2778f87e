// The script of every written page, built as site/site.js. It runs in the head.
import { startFinder } from './finder';
import './header.css';
import './finder.css';

document.documentElement.classList.add('scripted');
document.addEventListener('DOMContentLoaded', startFinder);
