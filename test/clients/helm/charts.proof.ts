// Compares chart commands with the recorded output of helm v4.2.3. Each command line runs in a separate directory.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseYamlDocuments } from '#lib/yaml/yaml.ts';
import { loadSession, type Step } from '../../recorded/session.ts';
import { runHelmOffline } from './offline.ts';

const folder = join(import.meta.dirname, 'charts');
const sessions = readdirSync(folder).map((name) => ({
  name: name.replace('.session', ''),
  ...loadSession(join(folder, name)),
}));
const linesOf = (text: string): string[] => text.replace(/\n$/, '').split('\n');
const asText = (lines: readonly string[]): string[] => (lines.length === 0 ? [''] : [...lines]);

describe.each(sessions)('$name', ({ steps, files }) => {
  it.each(steps.filter((step): step is Extract<Step, { kind: 'run' }> => step.kind === 'run'))(
    '$command',
    ({ command, stdout, stderr, status }) => {
      const screen = runHelmOffline(command, files);
      expect({ stdout: linesOf(screen.stdout), stderr: linesOf(screen.stderr), status: screen.status }).toEqual({
        stdout: asText(stdout),
        stderr: asText(stderr),
        status,
      });
    },
  );
});

describe('for every chart', () => {
  /** The first chart in each session that renders without extra flags. */
  const charts = sessions.flatMap(({ steps, files }) => {
    const names = steps.flatMap((step) =>
      step.kind === 'run' && step.status === 0 ? (/^helm template \S+ \.\/(\S+)$/.exec(step.command)?.[1] ?? []) : [],
    );
    return names.slice(0, 1).map((name) => ({ name, files }));
  });

  it.each(charts)('$name prints YAML', ({ name, files }) => {
    const documents = parseYamlDocuments(runHelmOffline(`helm template x ./${name}`, files).stdout);
    expect(documents.length).toBeGreaterThan(0);
    for (const each of documents) expect(each.kind).toMatch(/^[A-Z]/);
  });

  it.each(charts)('$name renders the same from an archive as from its directory', ({ name, files }) => {
    const version = /^version: *"?([^"\n]+)/m.exec(files[`${name}/Chart.yaml`] as string)?.[1];
    const packed = runHelmOffline(`helm package ./${name} && helm template x ${name}-${version}.tgz`, files);
    expect(packed.stdout.replace(/^Successfully.*\n/, '')).toBe(
      runHelmOffline(`helm template x ./${name}`, files).stdout,
    );
  });
});
