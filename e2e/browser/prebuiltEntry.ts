// What journeys use of the engine and the formats. They import it from prebuilt.ts.
export { sampleNamed, secretsIn } from '../../src/audit/testdata/private';
export { create, parseConfig } from '../../src/engine';
export { answer } from '../../src/engine/insight';
export { printLessonLink, printLink } from '../../src/runs/share/codec';
export { readLink } from '../../src/runs/share/readLink';
export { printFile } from '../../src/runs/share/file';
export { createPlayer, runUntil } from '../../src/runs/timeline';
export { isMistake, parseTranscript, runTranscript } from '../../src/runs/transcript';
