// Key bindings of the pager.
import { backAction, type InputScope } from '../../frame/actions.ts';
import type { PagerState } from './state.ts';

export function pagerScope(pager: PagerState, close: () => void): InputScope {
  return {
    actions() {
      const own = pager.page.actions?.() ?? [];
      const back = backAction(close, 'back', ['enter', 'q']);
      // A page's own actions take precedence, for example F6 in a lab.
      const keys = back.keys?.filter((key) => !own.some((action) => action.keys?.includes(key))) ?? [];
      return [
        ...(own.some(({ letter }) => letter === back.letter) ? [] : [{ ...back, keys }]),
        { name: 'scroll', keyLabel: '↑↓ PgUp PgDn', priority: 1 },
        ...own,
      ];
    },
    press: ({ name, text }) => pager.press(name === 'text' && text === ' ' ? 'pagedown' : name),
  };
}
