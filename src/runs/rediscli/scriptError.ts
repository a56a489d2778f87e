// Tells the error of a script that has run from a refusal to run it. Pure.

/** The error with which a running script has ended names the script and the line. */
export const isScriptError = (text: string): boolean => / script: [\da-f]{40}, on /.test(text);
