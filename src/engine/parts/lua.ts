// The optional part that runs scripts: EVAL, SCRIPT and the Lua evaluator.
import { byName, optionalScriptCommands } from '../server/commands/every';
import { optionalCommandsOfScripts } from '../server/commands/execute';
import { withShebangFlags } from '../server/scripts/cache';
import { scriptCommands } from '../server/scripts/commands';
import { commandsOfScripts } from '../server/scripts/inner';
import { optionalShebangFlags } from '../server/scripts/scripting';

const commands = byName(scriptCommands);

export function installLua(): void {
  optionalScriptCommands.install(commands);
  optionalShebangFlags.install(withShebangFlags);
  optionalCommandsOfScripts.install(commandsOfScripts);
}
