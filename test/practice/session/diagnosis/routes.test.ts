// Natural mistakes in the built-in tasks, often on another route than the solution's, with their whole diagnosis.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readLabs } from '#app/content/labs.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { drawValues, generateTask, parseGeneratedId, withValues } from '#practice/labs/index.ts';
import { forkCluster, recordScript } from '#practice/session/diagnosis/scripts.ts';
import { listFailures } from '#practice/session/diagnosis/trial.ts';
import type { RepairStep } from '#practice/session/diagnosis/types.ts';
import { expectMasked } from '../../../masks.ts';
import { ciTier, fullTier } from '../../../sampling.ts';
import { ScriptedTask } from './scripts.ts';

interface MistakeCase {
  lab: string;
  values?: Record<string, string | number>;
  repairs?: boolean;
  /** The commands, or the name of a `wrong` script. */
  script: string;
}

const cases: Record<string, MistakeCase> = parseYaml(readFileSync(new URL('routes.yaml', import.meta.url), 'utf8'));

/** An edit must be that of a new file. */
const toCommand = ({ command = '', edit }: RepairStep): string =>
  edit
    ? [`${command.replace('vim', 'cat >')} <<'EOF'`, ...edit.map((line) => line.slice(1)), 'EOF'].join('\n')
    : command;

for (const [name, { lab, values, repairs, script }] of Object.entries(cases))
  it(`diagnoses ${name}`, /Helm|column/.test(name) ? ciTier : fullTier(name), () => {
    const options = parseGeneratedId(lab);
    const template = options ? generateTask(options) : readLabs().find(({ id }) => id === lab);
    if (!template) throw new Error(`no lab ${lab}`);
    const scripted = new ScriptedTask(withValues(template, { ...drawValues(template, 0), ...values }));
    const work = `${scripted.task.lab.wrong[script] ?? script}\nsleep 60\n`;
    const { diagnosis, text } = scripted.diagnoseScript(work);
    const label = `${diagnosis?.isHidden ? 'hidden ' : ''}${diagnosis?.kind}, ${diagnosis?.others} others`;
    expectMasked(`${label}: ${text}`).toMatchSnapshot();
    if (!repairs) return;
    const { state } = recordScript(scripted.task, `${work}${diagnosis?.repair.map(toCommand).join('\n')}\nsleep 30`);
    expect(listFailures(scripted.task, forkCluster(state))).toEqual([]);
  });
