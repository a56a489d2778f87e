// Every program by its name, as jobs remember them.
import { coverBatch, holdersOf } from './coverage';
import { fixOpenSlot } from './fixSlot';
import { importRanges, watchImport } from './importRanges';
import { awaitJoin } from './join';
import { loadNode, signature } from './load';
import { main } from './main';
import { closeSlots, joinNodes, makeCluster } from './makeCluster';
import { moveBatch, moveSlot } from './move';
import { moveRange } from './moveRange';
import { awaitNewMaster, planScaleOut } from './newMaster';
import { searchOwners } from './owners';
import { migrateRanges, watchMigration } from './ranges';
import { planScaleIn, removeNodes, scaleIn } from './scaleIn';
import { scaleOut } from './scaleOut';
import { awaitReply } from './script';
import { tableOrder } from './table';
import { untilAgreed } from './untilAgreed';
import { improveAffinity } from './affinity';
import type { Program, ProgramName, Programs } from './program';
import { traitsOf } from '../versions';

type ProgramTable = {
  readonly [N in ProgramName]: (input: Programs[N]['input']) => Program<Programs[N]['result']>;
};

const programs: ProgramTable = {
  main,
  untilAgreed,
  moveRange,
  scaleOut,
  scaleIn,
  planScaleIn,
  removeNodes,
  makeCluster,
  joinNodes,
  closeSlots,
  awaitReply,
  planScaleOut,
  awaitNewMaster,
  loadNode,
  signature,
  awaitJoin,
  moveBatch,
  moveSlot,
  migrateRanges,
  watchMigration,
  importRanges,
  watchImport,
  improveAffinity,
  fixOpenSlot,
  holdersOf,
  coverBatch,
  searchOwners,
  // oxlint-disable-next-line require-yield -- nobody is asked: it is a program so that its result is remembered
  *tableOrder({ keys, version }) {
    return tableOrder(keys, traitsOf({ version }).cliRehashesOwnBucket);
  },
};

export function start(name: ProgramName, input: unknown): Program<unknown> {
  const program = programs[name] as (given: unknown) => Program<unknown>;
  return program(input);
}
