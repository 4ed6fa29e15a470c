// Components that show text. The text carries its own styles, which come from the theme.
import { Box, type BoxProps, Text } from 'ink';
import { memo } from 'react';
import { type TextStyle, wrapText } from '../text/textStyle.ts';
import { useApp } from './hooks.ts';
import { useColumnWidth } from './layout.tsx';

/** React and the layout skip a row whose text has not changed. */
const TextRow = memo(({ text }: { text: string }) => <Text wrap="truncate">{text === '' ? ' ' : text}</Text>);

type TextBoxProps = BoxProps & { height?: number };

/** Shows prerendered lines, such as Markdown or terminal output. Lines that exceed `height` are left out. */
export function Lines({ lines, ...box }: TextBoxProps & { lines: readonly string[] }) {
  return (
    <Box flexDirection="column" flexShrink={0} {...box}>
      {lines.slice(0, box.height).map((text, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a row is identified by its position
        <TextRow key={index} text={text} />
      ))}
    </Box>
  );
}

/** One row, which ends with an ellipsis if it is too long. */
export const Line = ({ children, ...box }: TextBoxProps & { children: string }) => (
  <Lines lines={[children]} {...box} />
);

/** Wraps plain text as the commands do. Ink's own wrapping can start a row with a space. */
export function Paragraph({ children, indent = 0, ...box }: TextBoxProps & { children: string; indent?: number }) {
  return <Lines lines={wrapText(children, useColumnWidth() - indent)} marginLeft={indent} {...box} />;
}

/** The style for the renderers that the commands use too, in the width of the enclosing `Column`. */
export const useTextStyle = (): TextStyle => useApp().textStyle(useColumnWidth());
