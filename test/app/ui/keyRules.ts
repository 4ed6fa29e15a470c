// Enforces the table of keys. `openTestApp` checks the actions of every frame of every test.
import { type Action, directKeys, findWayBack, isFunctionKey, letterOf } from '#app/ui/frame/actions.ts';

/** Only the table may bind these keys. */
const isTableKey = (key: string): boolean => isFunctionKey(key) || key === 'ctrl-t' || /^\S$/.test(key);

export function findMisusedKeys(actions: readonly Action[]): string[] {
  const owners = new Map<string, string>();
  return actions.flatMap((action) => [
    ...(action.keys ?? []).filter(isTableKey).map((key) => `${action.name} binds ${key} outside the table`),
    ...directKeys(action)
      .filter(isTableKey)
      .flatMap((key) => {
        const owner = owners.get(key);
        owners.set(key, action.name);
        return owner ? [`${key} runs both ${owner} and ${action.name}`] : [];
      }),
  ]);
}

/** Esc and Ctrl-C close the menu itself. They are not listed, because every terminal sends them. */
export function findUnreachableActions(actions: readonly Action[]): string[] {
  const isPlain = (key: string): boolean => !/^(f\d+|(shift|alt|ctrl)-.*)$/.test(key);
  const isReachable = (action: Action): boolean =>
    action.isShortcut === true || letterOf(action) !== undefined || (action.keys ?? []).some(isPlain);
  return actions.filter((action) => action.run && !isReachable(action)).map(({ name }) => `${name} is not in the menu`);
}

/** The footer always shows the action that `findWayBack` returns. */
export const findMissingWayBack = (actions: readonly Action[]): string[] =>
  actions.length === 0 || findWayBack(actions) ? [] : [`no way back beside ${actions[0]?.name}`];
