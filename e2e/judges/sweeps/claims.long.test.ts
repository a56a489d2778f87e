// The judge of what the product says: a fixed seed before a merge, and new ones each night.
import { sweep } from '../../../scripts/seeds';
import { describeSweep } from './describeSweep';

describeSweep('claims', sweep(16, 1));
