// The judge of the audit's verdicts: a fixed seed before a merge, and new ones each night.
import { sweep } from '../../../scripts/seeds';
import { describeSweep } from './describeSweep';

describeSweep('verdicts', sweep(20, 1));
