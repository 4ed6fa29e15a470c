// A row of cells that can be highlighted as a whole, such as the header or the selected row of a list.
import { Box, type BoxProps, Text } from 'ink';
import { type ComponentProps, createContext, memo, useContext } from 'react';
import { Region } from './layout.tsx';
import { Line } from './text.tsx';

type Highlight = (text: string) => string;

const HighlightContext = createContext<Highlight | undefined>(undefined);

type RowProps = ComponentProps<typeof Region> & { width: number; highlight?: Highlight | undefined };

/** A `Box` has no inverse background, so highlighted spaces behind the cells fill the gaps. */
export const Row = ({ highlight, children, ...region }: RowProps) => (
  <Region flexDirection="row" height={1} {...region}>
    {highlight && <Line position="absolute">{highlight(' '.repeat(region.width))}</Line>}
    <HighlightContext value={highlight}>{children}</HighlightContext>
  </Region>
);

/** A cell that `fills` takes the width that the others leave, and truncates its text. */
export const Cell = memo(({ children, fills, ...box }: BoxProps & { children: string; fills?: boolean }) => (
  <Box {...(fills ? { flexGrow: 1, flexBasis: 0 } : { flexShrink: 0 })} {...box}>
    <Text wrap="truncate">{useContext(HighlightContext)?.(children) ?? children}</Text>
  </Box>
));
