// Generates the lists in docs/settings.md from the declarations. Run it with `--update` to rewrite them.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import type { SettingsDeclaration } from '#lib/settings/declaration.ts';
import { settingsDeclarations } from '#lib/settings/index.ts';

const page = fileURLToPath(new URL('../../../docs/settings.md', import.meta.url));

function formatList(title: string, names: readonly string[] = []): string {
  const text = `**${title}:** ${[...names]
    .sort()
    .map((name) => `\`${name}\``)
    .join(', ')}`;
  return names.length === 0 ? '' : `\n${text.replace(/(.{1,120})(?: |$)/g, '$1\n')}`;
}

it('docs/settings.md lists the declared settings', async () => {
  const introduction = readFileSync(page, 'utf8').replace(/(?<=-->\n).*/s, '');
  const sections = Object.entries<SettingsDeclaration>(settingsDeclarations).flatMap(([program, declaration]) => [
    `\n## ${program}\n`,
    formatList('Simulated', declaration.simulated),
    formatList('Simulated feature gates', declaration.simulatedGates),
    formatList('Partly simulated, and reported', declaration.partial),
    formatList('Accepted without effect', declaration.accepted),
    formatList('Not observable', declaration.unobservable),
  ]);
  await expect(introduction + sections.join('')).toMatchFileSnapshot(page);
});
