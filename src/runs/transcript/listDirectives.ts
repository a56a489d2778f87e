// The directives of redis.conf that a transcript writes with commas.

/** Matches the names of directives whose value is a list of words. */
export const listDirectiveNames =
  /^(?:bind|save|shutdown-on-sig(?:int|term)|client-output-buffer-limit|latency-tracking-info-percentiles|oom-score-adj-values)$/;
