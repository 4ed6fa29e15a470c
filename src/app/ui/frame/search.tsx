// The search of a list or a page. As in k9s, `/` starts typing, Enter keeps the result, and Esc clears it.
import { useState } from 'react';
import { printable } from '#practice/session/index.ts';
import { widthOf } from '../text/width.ts';
import { type Action, closeAction, enterAction } from './actions.ts';
import { useApp, useKeys } from './hooks.ts';
import { Region, useColumnWidth } from './layout.tsx';
import { Line } from './text.tsx';

export interface Search {
  query: string;
  isTyping: boolean;
  setQuery(query: string): void;
  /** Adds the keys of the search. They take Enter and Esc from the screen's own actions while they need them. */
  withActions(own: readonly Action[]): Action[];
}

/** `onDone` is called for the Enter that ends the typing. */
export function useSearch(onChange?: (query: string) => void, onDone?: () => void): Search {
  const [{ query, isTyping }, setState] = useState({ query: '', isTyping: false });
  const change = (text: string, staysOpen = true): void => {
    setState({ query: text, isTyping: staysOpen });
    if (text !== query) onChange?.(text);
  };
  const finish = (): void => {
    change(query, false);
    onDone?.();
  };
  const clear = closeAction(() => change('', false), 'clearSearch');
  const start: Action = { name: 'search', key: 'search', priority: 7, run: () => change('') };
  const actions = isTyping ? [enterAction(finish, 'endSearch'), clear] : [start, ...(query ? [clear] : [])];
  const isTaken = (key: string): boolean => actions.some(({ keys }) => keys?.includes(key));
  const withoutTakenKeys = (action: Action): Action[] => {
    const keys = action.keys?.filter((key) => !isTaken(key));
    if (!keys || keys.length === action.keys?.length) return [action];
    return keys.length > 0 || action.key ? [{ ...action, keys, priority: undefined }] : [];
  };
  return { query, isTyping, setQuery: change, withActions: (own) => [...own.flatMap(withoutTakenKeys), ...actions] };
}

/** `placeholder` is shown while the query is empty. */
export function SearchField({ search, placeholder = '' }: { search: Search; placeholder?: string }) {
  const app = useApp();
  const { query, isTyping, setQuery } = search;
  const width = useColumnWidth();
  useKeys(({ name, text }) => {
    if (!isTyping || !['text', 'paste', 'backspace', 'ctrl-u'].includes(name)) return false;
    const added = name === 'ctrl-u' ? '' : query + printable(text.replace(/\s+/g, ' '));
    setQuery(name === 'backspace' ? query.replace(/.$/u, '') : added.trimStart());
    return true;
  });

  const prompt = isTyping || query ? `${app.translate('app.search')} ` : '';
  // A long query scrolls, so that its end stays visible.
  const visible = [...query];
  while (visible.length > 0 && widthOf(prompt + visible.join('')) >= width) visible.shift();

  const text = app.theme.quiet(prompt) + visible.join('');
  return (
    <Region cursor={isTyping ? { x: widthOf(text), y: 0 } : undefined}>
      <Line>
        {query === '' ? text + app.theme.quiet(isTyping ? placeholder : app.translate('app.searchKey')) : text}
      </Line>
    </Region>
  );
}
