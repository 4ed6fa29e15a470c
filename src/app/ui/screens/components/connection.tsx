// The tab of Live that shows the path of the user's last request.
import { hidesFault } from '#practice/session/diagnosis/hidden.ts';
import type { RequestTrace } from '#practice/trace/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { Screen } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderConnectionPage } from '../../text/connection.ts';
import { wrapText } from '../../text/textStyle.ts';
import { useSession } from '../work/useSession.ts';
import type { TabFrame } from './tabs.ts';

/** In a task that hides a fault, the picture would give it away, so it needs a hint. */
export function Connection({ request, frame }: { request: RequestTrace | undefined; frame: TabFrame }) {
  const app = useApp();
  const style = app.textStyle(app.size.columns - 2);
  const [open] = useSession(undefined, (session) => session.current(), 1000);
  const hasHiddenFault = open && !open.solved && hidesFault(open.lab);
  const isHidden = open?.mode === 'test' || (hasHiddenFault && open.hintsUsed === 0 && !open.helped);
  const note = app.translate(isHidden ? 'live.hidden' : 'live.noRequest');
  return (
    <Screen {...frame}>
      <Lines
        lines={request && !isHidden ? renderConnectionPage(request, style) : wrapText(note, style.width)}
        marginTop={1}
      />
    </Screen>
  );
}
