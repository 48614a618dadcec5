import { effect, signal, type Signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { isRoot } from "../../../../../protocol/files/cid";
import { t } from "../../../ui/language";
import { downloadBoard } from "./downloadBoard";

/** The download of a large board, or of the board of a real-time game. It runs while at least one component uses it. */
class BoardDownload {
  readonly fraction = signal(0);
  readonly html = signal<Blob | undefined>(undefined);
  readonly hasFailed = signal(false);
  private users = 0;
  private running: AbortController | undefined;

  constructor(readonly cid: string) {}

  /** Starts the download unless it is running or complete. */
  start(): void {
    if (this.html.peek() !== undefined || this.running?.signal.aborted === false) return;
    const running = new AbortController();
    this.running = running;
    this.hasFailed.value = false;
    const advance = (fraction: number): void => {
      this.fraction.value = Math.max(fraction, this.fraction.peek());
    };
    downloadBoard(this.cid, advance, running.signal).then(
      (html) => {
        this.html.value = html;
      },
      () => {
        if (!running.signal.aborted) this.hasFailed.value = true;
        running.abort();
      },
    );
  }

  /** Keeps the download running until the returned function is called. */
  retain(): () => void {
    this.users++;
    this.start();
    return () => void (--this.users === 0 && this.running?.abort());
  }
}

/** The last downloaded board stays in memory, so that the lobby, the table, its bots and a rematch share one download. */
let latest: BoardDownload | undefined;

const downloadOf = (cid: string): BoardDownload => {
  latest = latest?.cid === cid ? latest : new BoardDownload(cid);
  return latest;
};

/** Downloads a large board while the player waits for a table, because the clock runs as soon as the table opens. */
export function PreloadBoard({ cid }: { readonly cid: string }) {
  useEffect(() => (isRoot(cid) ? downloadOf(cid).retain() : undefined), [cid]);
  return null;
}

/** Downloads a board into memory. Resolves to false if that fails, or if `aborted` fires first. */
export async function loadBoard(cid: string, aborted: AbortSignal): Promise<boolean> {
  if (aborted.aborted) return false;
  const download = downloadOf(cid);
  const release = download.retain();
  let stopWatching = (): void => undefined;
  await new Promise((resolve) => {
    aborted.addEventListener("abort", resolve, { once: true });
    stopWatching = effect(() => void ((download.html.value ?? download.hasFailed.value) && resolve(undefined)));
  });
  stopWatching();
  release();
  return download.html.peek() !== undefined;
}

interface ProgressProps {
  readonly cid: string;
  /** Receives the board when it is complete. */
  readonly downloaded: Signal<{ readonly cid: string; readonly html: Blob } | undefined>;
}

/** Downloads a board, and shows the progress. */
export function DownloadProgress({ cid, downloaded }: ProgressProps) {
  const download = useMemo(() => downloadOf(cid), [cid]);
  const html = download.html.value;
  useEffect(() => download.retain(), [download]);
  useEffect(() => {
    downloaded.value = html && { cid, html };
  }, [html]);
  const percent = Math.floor(100 * download.fraction.value);
  return download.hasFailed.value ? (
    <p class="board-loading">
      <span role="alert">{t("The game could not be downloaded.")}</span>
      <button onClick={() => download.start()}>{t("Resume download")}</button>
    </p>
  ) : (
    <p class="muted board-loading">
      {t("Downloading the game… {percent}%", { percent })}
      <progress max={100} value={percent} aria-label={t("Loading…")} />
    </p>
  );
}
