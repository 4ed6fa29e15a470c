// Boxes with a purpose: a column of known width, a measured area, and an area for the mouse and the cursor.
import { Box, type BoxProps, type DOMElement, measureElement } from 'ink';
import { createContext, type ReactNode, useContext, useLayoutEffect, useRef, useState } from 'react';
import { useApp } from './hooks.ts';
import type { RegionOptions } from './regions.ts';

type ContainerProps = BoxProps & { children?: ReactNode };

const WidthContext = createContext(0);

/** Returns the width of the enclosing `Column`. */
export const useColumnWidth = (): number => useContext(WidthContext);

/** Stacks its children, which wrap their text to its width. */
export function Column({ width, children, ...box }: ContainerProps & { width: number }) {
  return (
    <Box flexDirection="column" flexShrink={0} width={width} {...box}>
      <WidthContext value={width}>{children}</WidthContext>
    </Box>
  );
}

interface BoxSize {
  width: number;
  height: number;
}

/** Takes the rows that its siblings leave, and renders its content for the size that Ink has measured. */
export function Viewport({ children, ...box }: BoxProps & { children(size: BoxSize): ReactNode }) {
  const ref = useRef<DOMElement>(null);
  const [size, setSize] = useState<BoxSize>();
  useLayoutEffect(() => {
    const measured = ref.current && measureElement(ref.current);
    // A box that is not displayed has no width.
    if (measured?.width && (measured.width !== size?.width || measured.height !== size.height)) setSize(measured);
  });
  return (
    <Box ref={ref} flexDirection="column" flexGrow={1} flexBasis={0} minHeight={1} {...box}>
      {size && children(size)}
    </Box>
  );
}

/** A `Box` that responds to the mouse or shows the cursor. */
export function Region({
  onClick,
  onMenuClick,
  onWheel,
  isPane,
  wrappedRows,
  cursor,
  names,
  ...box
}: ContainerProps & RegionOptions) {
  const { regions } = useApp();
  const ref = useRef<DOMElement>(null);
  useLayoutEffect(() =>
    ref.current
      ? regions.add(ref.current, { onClick, onMenuClick, onWheel, isPane, wrappedRows, cursor, names })
      : undefined,
  );
  return <Box ref={ref} flexDirection="column" flexShrink={0} {...box} />;
}
