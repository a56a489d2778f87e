// Tells the error of a script that has run from a refusal to run it. Pure.

/** The error with which a running script has ended names the script and the line. */
export const isScriptError = (text: string): boolean => / script: [\da-f]{40}, on /.test(text);

/** The errors with which a server turns a command away, whichever it is. */
export const isRefusal = (text: string): boolean =>
  /^(?:MOVED|ASK|CLUSTERDOWN|TRYAGAIN|CROSSSLOT|LOADING|MASTERDOWN|BUSY|NOAUTH|NOPERM|READONLY|OOM|NOREPLICAS|MISCONF|EXECABORT|DENIED) /.test(
    text,
  ) ||
  /^ERR (?:unknown (?:sub)?command|wrong number of arguments|Can't execute|max number of clients)/.test(text);

/** Of the answer to EVAL and its like. A script may also return an error, and that has any text. */
export const hasScriptRun = (text: string): boolean =>
  isScriptError(text) ||
  !(
    isRefusal(text) ||
    /^(?:NOSCRIPT |ERR (?:Number of keys|value is not an integer|Error compiling|Can not (?:run|execute a) script|.*shebang))/.test(
      text,
    )
  );
