// One case for each source of hints. The results of the slow searches are given.
import { describe, expect, it } from 'vitest';
import { readIncidentCatalog, readLabs } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { openClusterCopy } from '#cluster/fork.ts';
import type { ClusterState } from '#cluster/index.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import { phrase } from '#practice/diagnosis/phrases.ts';
import type { RecordedWork } from '#practice/diagnosis/types.ts';
import { generateIncident } from '#practice/labs/incidents/generate.ts';
import { symptomNames } from '#practice/labs/incidents/symptoms.ts';
import type { CheckResult, Lab } from '#practice/labs/index.ts';
import { findHintSteps } from '#practice/session/hints/choose.ts';
import { findNextHint, orderHints } from '#practice/session/hints/order.ts';
import type { HintContext, HintSeries } from '#practice/session/hints/types.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { sampleDiagnosis } from '../../diagnosis/sample.ts';
import { initialClusterState } from '../../labs/learner.ts';
import { formatWholeHint } from './format.ts';

const emptyState = { hosts: [], base: { name: 'base' } } as unknown as ClusterState;

const failure = (id: string): CheckResult => ({
  ...{ id, kind: 'object', title: 'It works', weight: 100, points: 0, passed: false },
  findings: [{ expected: 'success', found: 'an error' }],
});

function chooseSeries(lab: Lab, changes: Partial<HintContext>): HintSeries {
  const context: HintContext = {
    ...{ lab, results: [failure('works')], pages: [], diagnosis: undefined, hasStarted: true, isChecked: false },
    opened: {} as HintContext['opened'],
    words: loadTranslations('en'),
    budget: new WorkBudget(0),
    withState: (use) => use(emptyState),
    loadWork: () => undefined,
    ...changes,
    searches: { chain: {}, ...changes.searches },
  };
  return orderHints(context, findHintSteps(context) ?? expect.unreachable());
}

const readHints = (lab: Lab, changes: Partial<HintContext> = {}): string =>
  chooseSeries(lab, changes).hints.map(formatWholeHint).join('\n---\n');

const lab: Lab = {
  ...(readLabs()[0] as Lab),
  ...{ hidesFault: false, checks: [], hints: ['Read the Events.', 'Create the class.', 'Name it in the PVC.'] },
  hintChecks: [['works'], ['done'], ['works']],
  solution: '# Create the class\nkubectl create -f class.yaml\n\n# Correct the PVC\nkubectl replace -f pvc.yaml\n',
};

describe('a lab', () => {
  it('has the written hints of the checks that fail', () => {
    expect(readHints(lab)).toMatchInlineSnapshot(`
      "Read the Events.
      ---
      Name it in the PVC.

      [Solution]"
    `);
  });

  it('names a hidden fault only in the last hint', () => {
    expect(readHints({ ...lab, hidesFault: true })).toMatchInlineSnapshot(`
      "Read the Events.
      ---
      Name it in the PVC.

      [Solution]"
    `);
  });

  it('has the place, what differs, and the repair of a mistake', () => {
    expect(readHints(lab, { diagnosis: sampleDiagnosis })).toMatchInlineSnapshot(`
      "Look at PVC data.
      ---
      PVC data has no \`spec.storageClassName\`.

      You left out the storage class.
      ---
      \`\`\`
      kubectl edit pvc data
      \`\`\`

      \`\`\`diff
       spec:
      +  storageClassName: fast
      \`\`\`"
    `);
  });

  it("has all written hints and the solution's step if no repair was found, and says nothing twice", () => {
    const unrepaired = { repair: [], concept: 'Name it in the PVC.', solutionLine: 'kubectl replace -f pvc.yaml' };
    expect(readHints(lab, { diagnosis: { ...sampleDiagnosis, ...unrepaired } })).toMatchInlineSnapshot(`
      "Read the Events.
      ---
      Name it in the PVC.
      ---
      PVC data has no \`spec.storageClassName\`.

      What to do: Correct the PVC.

      [Solution]"
    `);
  });
});

function createIncident(...ids: string[]): Lab {
  const catalog = readIncidentCatalog();
  const faults = catalog.faults.filter(({ id }) => ids.includes(id));
  return generateIncident({ ...catalog, faults }, { level: ids.length > 1 ? 2 : 1, seed: 1 }) ?? expect.unreachable();
}

describe('an incident', () => {
  const follow = (id: string) => ({ results: [failure('nodes')], searches: { 'open fault': { found: id } } });
  const guess = { ...sampleDiagnosis, isGuess: true as const, concept: undefined };

  it('names the report, the method for its symptom, the layer and the cause', () => {
    expect(
      readHints(createIncident('kubelet-flag', 'cronjob-suspended'), follow('kubelet-flag')),
    ).toMatchInlineSnapshot(`
      "This hint is about the report that a node is unhealthy. Find the node, and read its conditions with \`kubectl describe node\`. Then read \`systemctl status kubelet\` and the kubelet's journal on that host.

      \`\`\`bash
      kubectl get nodes
      \`\`\`
      ---
      Look at the nodes. Read their conditions, then check the kubelet and its journal, the disk, the kernel settings and the firewall on each host.

      This command prints the error:

      \`\`\`bash
      ssh node01 sudo journalctl -u kubelet -n 5 --no-pager
      \`\`\`
      ---
      The kubelet is started with a flag that was removed. The kubelet exits on an unknown flag. \`systemctl cat kubelet\` lists the environment files from which it gets its arguments.

      What to do: Remove the flag.

      [Solution]"
    `);
  });

  it('has the same first hint for faults of different layers', () => {
    const words = loadTranslations('ko');
    const [first, second] = ['kubelet-flag', 'kubelet-server-ca'].map(
      (id) => readHints(createIncident(id), { ...follow(id), words }).split('\n---\n')[0],
    );
    expect(first).toBe(second);
    expect(first).toMatchInlineSnapshot(`
      "해당 노드를 찾아 \`kubectl describe node\`로 컨디션을 읽으세요. 그런 다음 그 호스트에서 \`systemctl status kubelet\`과 kubelet의 저널을 읽으세요.

      \`\`\`bash
      kubectl get nodes
      \`\`\`"
    `);
  });

  it('does not repeat the method for the next fault with the same symptom', () => {
    const seriesOf = (id: string) => chooseSeries(createIncident(id), follow(id));
    const read = seriesOf('kubelet-flag').hints.flatMap(({ ids = [] }) => ids);
    expect(['kubelet-server-ca', 'cronjob-suspended'].map((id) => findNextHint(seriesOf(id), read))).toEqual([1, 0]);
  });

  it('says that the layer is that of another fault, if the method is skipped', () => {
    const planned = ['kubelet-flag', 'kubelet-server-ca'].flatMap((id) => createIncident(id).incident?.faults ?? []);
    const one = createIncident('kubelet-flag');
    const both = { ...one, incident: { ...one.incident, faults: planned } } as Lab;
    const hintsRead = chooseSeries(both, follow('kubelet-flag')).hints.flatMap(({ ids = [] }) => ids);

    const opened = { hintsRead } as HintContext['opened'];
    const readLead = (id: string) => chooseSeries(both, { ...follow(id), opened }).hints[1]?.text.split('.')[0];
    expect(planned.map(({ id }) => readLead(id))).toEqual([
      'Look at the nodes',
      'This hint is about another fault with the same symptom',
    ]);
  });

  it('claims no shared symptom in an incident of an earlier release, which has not saved it', () => {
    const whole = createIncident('kubelet-flag', 'cronjob-suspended');
    const faults = whole.incident?.faults.map(({ firstLook: _, ...fault }) => fault);
    const old = { ...whole, incident: { ...whole.incident, faults } } as Lab;
    const hintsRead = chooseSeries(old, follow('kubelet-flag')).hints.flatMap(({ ids = [] }) => ids);

    const opened = { hintsRead } as HintContext['opened'];
    const [layer] = chooseSeries(old, { ...follow('cronjob-suspended'), opened }).hints;
    expect(layer?.text.split(':')[0]).toBe('Look at the CronJob itself');
  });

  it('looks at kube-proxy if only new Services fail', () => {
    const [, layer] = chooseSeries(createIncident('kube-proxy-selector'), follow('kube-proxy-selector')).hints;
    expect(layer?.text).toMatchInlineSnapshot(`
      "Look at kube-proxy. It must run on every node, where it turns each Service into packet rules.

      Continue with:

      \`\`\`bash
      kubectl get daemonsets,pods -n kube-system -l k8s-app=kube-proxy -o wide
      \`\`\`"
    `);
  });

  it("shows the layer's command if the chain only repeats the symptom", () => {
    const readCommand = (id: string, command: string) => {
      const link = { text: { key: 'hints.setting', params: {} }, host: 'base', command, printsError: true };
      const searches = { ...follow(id).searches, chain: { found: { steps: [link], cause: null } } };
      const [, layer] = chooseSeries(createIncident(id), { ...follow(id), hasStarted: false, searches }).hints;
      return layer?.text.split('\n\n').at(-1);
    };

    expect(readCommand('static-pod-path', 'kubectl get nodes')).toMatchInlineSnapshot(`
      "\`\`\`bash
      ssh controlplane sudo grep staticPodPath /var/lib/kubelet/config.yaml
      \`\`\`"
    `);
    expect(readCommand('ingress-class', 'curl -si 172.30.1.200:80/')).toMatchInlineSnapshot(`
      "\`\`\`bash
      kubectl get ingresses,ingressclasses -n grocery
      kubectl get services,endpointslices -n grocery -o wide
      \`\`\`"
    `);
  });

  it.each(['en', 'ko'])('has a method for every symptom in %s', (language) => {
    const keys = symptomNames.flatMap((name) => [`why.hints.symptoms.${name}`, `why.hints.methods.${name}`]);
    expect(keys.filter((key) => !loadTranslations(language).has(key))).toEqual([]);
  });

  it('names a harmful guess before the open fault', () => {
    expect(
      readHints(createIncident('kubelet-flag'), { ...follow('kubelet-flag'), diagnosis: guess }),
    ).toMatchInlineSnapshot(`
      "PVC data has no \`spec.storageClassName\`.
      ---
      \`\`\`
      kubectl edit pvc data
      \`\`\`

      \`\`\`diff
       spec:
      +  storageClassName: fast
      \`\`\`"
    `);
  });

  it('goes on to the open fault if no command undoes the guess', () => {
    const [incident, searches] = [createIncident('kubelet-flag'), follow('kubelet-flag')];
    expect(readHints(incident, { ...searches, diagnosis: { ...guess, repair: [] } })).toBe(
      `PVC data has no \`spec.storageClassName\`.\n\n${readHints(incident, searches)}`,
    );
  });

  it('lists the needless changes once no fault is open', () => {
    const found = { key: 'changes', what: [phrase('observed.standing'), ...guess.what], repair: guess.repair };
    const searches = { 'open fault': {}, 'standing changes': { found } };
    expect(readHints(createIncident('kubelet-flag'), { searches })).toMatchInlineSnapshot(`
      "These changes of yours are still in place, and the task can be solved without them. PVC data has no \`spec.storageClassName\`.
      ---
      \`\`\`
      kubectl edit pvc data
      \`\`\`

      \`\`\`diff
       spec:
      +  storageClassName: fast
      \`\`\`"
    `);
  });
});

it('moves a backup out of the static Pod manifests first', () => {
  const start = initialClusterState('standard');
  const cluster = openClusterCopy(start);
  runScript(
    cluster,
    'ssh controlplane sudo sed -i.bak s/10259/10260/ /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 1',
  );
  const { state } = cluster;
  const recorded = { task: { start } } as RecordedWork;

  expect(readHints(lab, { withState: (use) => use(state), loadWork: () => recorded })).toMatchInlineSnapshot(`
    "You left \`/etc/kubernetes/manifests/kube-scheduler.yaml.bak\` among the static Pod manifests on controlplane. The kubelet reads files with any extension, and runs this one instead of \`/etc/kubernetes/manifests/kube-scheduler.yaml\`. Move it out of the directory.

    \`\`\`
    ssh controlplane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml.bak /root/
    \`\`\`"
  `);
});
