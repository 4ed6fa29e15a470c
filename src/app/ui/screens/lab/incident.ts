// Starts a generated incident, and the page on which the user chooses its level.
import { formatIncidentId, type IncidentOptions } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import { hangIndent, wrapText } from '../../text/textStyle.ts';
import { startLab } from './start.ts';

const levels = [1, 2, 3] as const;

function startIncident(app: App, options: Omit<IncidentOptions, 'seed'>): void {
  const { session, now } = app.deps;
  const seed = session.progress.freshIncidentSeed({ ...options, seed: Math.floor(now()) % 1_000_000 });
  const id = formatIncidentId({ ...options, seed });
  startLab(app, { id, title: app.translate('incident.title') });
}

export function chooseIncidentLevel(app: App): void {
  app.read({
    title: app.translate('incident.title'),
    lines: (width) => [
      '',
      ...wrapText(app.translate('incident.intro'), width),
      '',
      ...levels.flatMap((level) =>
        hangIndent(app.theme.key(`${level}: `), wrapText(app.translate(`incident.level${level}`), width - 3)),
      ),
    ],
    actions: () =>
      levels.map((level) => ({
        name: 'incidentLevel',
        params: { level },
        letter: String(level),
        priority: 9,
        run: () => startIncident(app, { level }),
      })),
  });
}
