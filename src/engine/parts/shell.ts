// The optional part with the terminal, its shell and programs, and the lab.
import { optionalActions } from '../actions/act';
import { addInLab, restartInLab } from '../actions/lab/byHand';
import { createLab } from '../actions/lab/system';
import { toTerminal } from '../actions/terminal';
import { optionalBehaviours } from '../behaviours';
import { optionalLab } from '../simulation';
import { terminal } from '../terminal';

export function installShell(): void {
  optionalBehaviours.terminal.install(terminal);
  optionalActions.terminal.install(toTerminal);
  optionalActions.lab.install({ addInLab, restartInLab });
  optionalLab.install(createLab);
}
