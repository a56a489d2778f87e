// The judge of what the product says: two fixed seeds before a merge, and new ones each night.
import { sweep } from '../../../scripts/seeds';
import { describeSweep } from './describeSweep';

describeSweep('claims', sweep(16));
