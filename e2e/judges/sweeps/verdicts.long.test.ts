// The judge of the audit's verdicts: two fixed seeds before a merge, and new ones each night.
import { sweep } from '../../../scripts/seeds';
import { describeSweep } from './describeSweep';

describeSweep('verdicts', sweep(20));
