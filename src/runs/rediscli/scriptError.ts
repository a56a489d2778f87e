// Tells the error of a script that has run from a refusal to run it. Pure.

/** Whether an error ended a running script. Such an error names the script and the line. */
export const isScriptError = (text: string): boolean => / script: [\da-f]{40}, on /.test(text);

/** Whether an error is one with which a server can refuse any command. */
export const isRefusal = (text: string): boolean =>
  /^(?:MOVED|ASK|CLUSTERDOWN|TRYAGAIN|CROSSSLOT|LOADING|MASTERDOWN|BUSY|NOAUTH|NOPERM|READONLY|OOM|NOREPLICAS|MISCONF|EXECABORT|DENIED) /.test(
    text,
  ) ||
  /^ERR (?:unknown (?:sub)?command|wrong number of arguments|Can't execute|max number of clients)/.test(text);

/**
 * Whether an error in reply to EVAL or a similar command shows that the script ran. A script may itself
 * return an error with any text.
 */
export const hasScriptRun = (text: string): boolean =>
  isScriptError(text) ||
  !(
    isRefusal(text) ||
    /^(?:NOSCRIPT |ERR (?:Number of keys|value is not an integer|Error compiling|Can not (?:run|execute a) script|.*shebang))/.test(
      text,
    )
  );
