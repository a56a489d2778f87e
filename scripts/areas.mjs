// The areas of the tests. A test's area says in which job of a merge it runs. Boundary: suites.mjs makes the steps.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './install.mjs';

/**
 * @typedef {object} Area
 * @property {string} name
 * @property {RegExp} tests
 * @property {string[]} steps its other checks
 * @property {string[]} dependsOn the folders of importTable.ts that its tests outside src use, with all that those may import
 * @property {boolean} needsBuild
 * @property {string[]} slow unit files that take over a second. Like *.long.test.ts, they are not part of `npm test`.
 */

/** @type {readonly Area[]} */
export const areas = [
  {
    name: 'engine',
    tests: /^(?:src\/(?:engine|runs|worker|node\/cli\/swarm)|e2e\/redis)\//,
    steps: ['recordings', 'newer-recordings', 'oracle'],
    dependsOn: ['worker'],
    needsBuild: false,
    slow: [
      'e2e/redis/logs/story.test.ts',
      'src/engine/actions/lab/logs.test.ts',
      'src/engine/anything.test.ts',
      'src/engine/checkers/ledger.test.ts',
      'src/engine/checkers/losses.test.ts',
      'src/engine/checkers/promises.test.ts',
      'src/engine/checkers/renamed.test.ts',
      'src/engine/checkers/rest.test.ts',
      'src/engine/checkers/undone.test.ts',
      'src/engine/checkers/watchers.test.ts',
      'src/engine/client/values.test.ts',
      'src/engine/cluster/election.test.ts',
      'src/engine/cluster/electionVersions.test.ts',
      'src/engine/cluster/slots.test.ts',
      'src/engine/lua/cases.test.ts',
      'src/engine/scriptVersions.test.ts',
      'src/engine/server/keyspace/eviction.test.ts',
      'src/engine/server/payload/payload.test.ts',
      'src/engine/server/persistence/durable.test.ts',
      'src/engine/server/readSize.test.ts',
      'src/engine/server/replication/convergence.test.ts',
      'src/engine/server/replication/socketLoad.test.ts',
      'src/engine/survey/slotless/withoutSlots.test.ts',
      'src/engine/terminal/shell.test.ts',
      'src/node/cli/swarm/faultPlan.test.ts',
      'src/node/cli/swarm/runFaultPlan.test.ts',
      'src/runs/share/frozen.test.ts',
      'src/runs/share/identity.test.ts',
      'src/runs/share/oldLines.test.ts',
      'src/runs/study/series.test.ts',
      'src/worker/frames/wanted.test.ts',
      'src/worker/host.test.ts',
      'src/worker/record.test.ts',
      'src/worker/time/answering.test.ts',
      'src/worker/time/pair.test.ts',
      'src/worker/time/scheduled.test.ts',
    ],
  },
  {
    name: 'story',
    tests: /^(?:src\/(?:lessons|i18n|scene|export|web\/(?:articles|gallery))|e2e\/judges)\//,
    steps: [],
    dependsOn: ['export', 'audit/logs'],
    needsBuild: false,
    slow: [
      'e2e/judges/audit/samples.test.ts',
      'e2e/judges/claims/gestures/told.test.ts',
      'e2e/judges/claims/hindered.test.ts',
      'e2e/judges/claims/initialKeys/initialKeys.test.ts',
      'e2e/judges/claims/key/move.test.ts',
      'e2e/judges/claims/key/scripts.test.ts',
      'e2e/judges/claims/offers/byHand.test.ts',
      'e2e/judges/claims/offers/entries.test.ts',
      'e2e/judges/claims/offers/lateSentinels.test.ts',
      'e2e/judges/claims/offers/scaling.test.ts',
      'e2e/judges/claims/offers/stranded.test.ts',
      'e2e/judges/claims/removal.test.ts',
      'e2e/judges/claims/replaced.test.ts',
      'src/export/figure/pace.test.ts',
      'src/lessons/content/keyCounts.test.ts',
      'src/lessons/content/lessons.test.ts',
      'src/lessons/content/repairs.test.ts',
      'src/scene/diagram/conditions.test.ts',
      'src/scene/flow/flow.test.ts',
      'src/scene/flow/strips.test.ts',
      'src/scene/key/key.test.ts',
      'src/scene/offers/translation.test.ts',
      'src/scene/ring/data.test.ts',
      'src/scene/ring/layout.test.ts',
      'src/scene/ring/pasted.test.ts',
      'src/scene/ring/subject.test.ts',
      'src/scene/ring/walls.test.ts',
      'src/scene/story/entries.test.ts',
      'src/scene/story/firstSentence.test.ts',
    ],
  },
  {
    name: 'tools',
    tests:
      /^(?:src\/(?:audit|node(?!\/cli\/swarm)|api|web\/(?:manual|site)|tidy)|e2e\/(?:docs|bench)|scripts)\b/,
    steps: ['types', 'lint', 'format', 'bridge'],
    dependsOn: ['api', 'web/manual'],
    needsBuild: true,
    slow: [
      'e2e/docs/links.test.ts',
      'e2e/docs/pages.test.ts',
      'src/api/options.test.ts',
      'src/audit/advice/emptyReplica.test.ts',
      'src/audit/advice/openSlots.test.ts',
      'src/audit/advice/slotMigration.test.ts',
      'src/audit/findings/agreement.test.ts',
      'src/audit/logs/logs.test.ts',
      'src/audit/read/hosts/kubeNodes.test.ts',
      'src/audit/report/facts.test.ts',
      'src/audit/report/report.test.ts',
      'src/audit/texts/staleViews.test.ts',
      'src/audit/texts/verdict.test.ts',
      'src/audit/trials/pastedState.test.ts',
      'src/audit/trials/rows.test.ts',
      'src/audit/verdict/hazards.test.ts',
      'src/audit/verdict/hideNames.test.ts',
      'src/audit/verdict/versions.test.ts',
      'src/node/bridge/timeline.test.ts',
      'src/node/bridge/turns.test.ts',
      'src/node/bridge/unread.test.ts',
      'src/node/cli/audit/advice.test.ts',
      'src/node/cli/figure.test.ts',
      'src/node/cli/live/hazards.test.ts',
      'src/node/cli/serveReport.test.ts',
      'src/node/cli/study/from.test.ts',
      'src/tidy.test.ts',
    ],
  },
  {
    name: 'page',
    tests: /^(?:src\/web(?!\/(?:articles|gallery|manual|site))|e2e\/(?:browser|crossBrowser|screens))\//,
    steps: ['build', 'browser', 'screens'],
    dependsOn: ['web/editor'],
    needsBuild: true,
    slow: [
      'src/web/editor/editor.test.ts',
      'src/web/panels/learn/reworked.test.ts',
      'src/web/panels/time/keeping.test.ts',
      'src/web/panels/yourCluster/failover.test.ts',
      'src/web/panels/yourCluster/pasting.test.ts',
      'src/web/player/messages.test.ts',
      'src/web/store/reviving.test.ts',
    ],
  },
];

/** @param {string} name of a step, or the path of a test file */
export const areaOf = (name) => areas.find(({ tests, steps }) => tests.test(name) || steps.includes(name));

/** Every file with tests, from the root. */
export const testFiles = () =>
  ['src', 'scripts', 'e2e']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
        (name) => `${folder}/${name.replaceAll('\\', '/')}`,
      ),
    )
    .filter((path) => /\.(?:test|spec)\.ts$/.test(path));

/** @param {string} file whether Vitest runs it before a merge */
export const isUnitFile = (file) => /(?<!\.nightly)\.test\.ts$/.test(file);
