// A prompt with the text that the user types to search a list.
import { printable } from '#practice/session/index.ts';
import { widthOf } from '../text/width.ts';
import { useApp, useKeys } from './hooks.ts';
import { Region, useColumnWidth } from './layout.tsx';
import { Line } from './text.tsx';
interface SearchFieldProps {
  prompt: string;
  query: string;
  placeholder?: string;
  onChange(query: string): void;
}

export function SearchField({ prompt, query, placeholder = '', onChange }: SearchFieldProps) {
  const { theme } = useApp();
  const width = useColumnWidth();
  useKeys(({ name, text }) => {
    if (name === 'text' || name === 'paste') onChange((query + printable(text.replace(/\s+/g, ' '))).trimStart());
    else if (name === 'backspace') onChange(query.replace(/.$/u, ''));
  });
  // A long query scrolls, so that its end stays visible.
  const visible = [...query];
  while (visible.length > 0 && widthOf(`${prompt} ${visible.join('')}`) >= width) visible.shift();
  const text = `${prompt} ${visible.join('')}`;
  return (
    <Region cursor={{ x: widthOf(text), y: 0 }}>
      <Line>{query === '' ? text + theme.quiet(placeholder) : text}</Line>
    </Region>
  );
}
