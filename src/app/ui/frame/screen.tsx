// The frame of every screen: the header, the body, the menu or a question over it, and the footer with the actions.
import { Box } from 'ink';
import type { ReactNode } from 'react';
import type { TerminalSize } from '../context.ts';
import type { InputScope } from './actions.ts';
import { Footer } from './footer.tsx';
import { Header, type HeaderProps, listSectionActions } from './header.tsx';
import { useActions, useApp } from './hooks.ts';
import { Column } from './layout.tsx';
import { MenuOverlay, QuestionOverlay } from './menu.tsx';

export interface ScreenProps extends InputScope, HeaderProps {
  /** The empty columns on each side of the body. */
  margin?: number;
  /** The width of the body, if it does not fill the window. */
  width?: number;
  /** Whether the screen renders the `MenuPanel` itself. Otherwise the menu covers the bottom of the body. */
  placesMenu?: boolean;
  /** Replaces the header. */
  header?: ReactNode;
  /** Replaces the footer. */
  footer?: ReactNode;
  children?: ReactNode;
}

/** Returns the rows between the header and the footer. */
export const bodyHeight = (size: TerminalSize): number => size.rows - 2;

export function Screen(props: ScreenProps) {
  const { section, margin = 1, width, placesMenu, header, footer, children } = props;
  const app = useApp();
  const { size, input } = app;
  const scope = section ? { ...props, actions: [...props.actions, ...listSectionActions(app, section)] } : props;
  useActions(scope);
  return (
    <Box flexDirection="column" height={size.rows}>
      {header ?? <Header {...props} />}
      <Column
        width={width ?? size.columns - 2 * margin}
        height={bodyHeight(size)}
        marginLeft={margin}
        overflowY="hidden"
      >
        {children}
      </Column>
      {footer === undefined || input.menu || input.question ? <Footer {...scope} /> : footer}
      {input.menu && !placesMenu && <MenuOverlay />}
      {input.question && <QuestionOverlay question={input.question} />}
    </Box>
  );
}
