import { useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Match } from "../../../../protocol/api/indexerApi";
import type { HostedGame } from "../../../../protocol/api/hostedGames";
import { useGames, localize } from "../../chain/games";
import { useApi } from "../../chain/queries";
import { t } from "../../ui/language";
import { limitLength } from "../../ui/longText";
import { pathOf } from "./known";
import { cleanText } from "../../../../protocol/input/text";

const TYPING_MS = 250;
const SUGGESTED = 6;
const MAX_LENGTH = 100;

export interface Found {
  readonly href: string;
  readonly label: string;
}

export const searchPath = (text: string): string => `/search?q=${encodeURIComponent(text)}`;

/** Returns the search results for a text: this site's games with a matching name, followed by the indexer's matches. */
export function pagesOf(text: string, matches: readonly Match[], games: readonly HostedGame[] = []): readonly Found[] {
  const pages = games.map(({ path, manifest }) => ({ href: `/play/${path}`, label: localize(manifest).name }));
  return [
    ...pages.filter(({ label }) => cleanText(label).toLowerCase().includes(text.toLowerCase())),
    ...matches.map(({ kind, id, label }) => ({ href: pathOf(kind, id), label })),
  ];
}

export const Matches = ({ pages }: { readonly pages: readonly Found[] }) => (
  <ul class="matches">
    {pages.map(({ href, label }) => (
      <li>
        <a href={href}>{label}</a>
      </li>
    ))}
  </ul>
);

function Suggestions({ text }: { readonly text: string }) {
  const pages = pagesOf(text, useApi<Match[]>(searchPath(text), () => undefined).value ?? [], useGames().value);
  return pages.length > 0 && <Matches pages={pages.slice(0, SUGGESTED)} />;
}

/** The explorer's search field. Pressing `/` focuses it, and the arrow keys move through its suggestions. */
export function Search() {
  const { route, url } = useLocation();
  const field = useRef<HTMLInputElement>(null);
  const typed = useSignal("");
  const timer = useRef(0);
  const suggest = (text: string, ms = 0): void => {
    clearTimeout(timer.current);
    timer.current = window.setTimeout(() => {
      typed.value = text;
    }, ms);
  };
  // A replay's board is removed while a text field is shown, so the field is hidden there until it is needed.
  const openedAt = useSignal("");
  const isFolded = url.startsWith("/explorer/sessions/") && openedAt.value !== location.href;
  const open = (event: Event): void => {
    event.preventDefault();
    openedAt.value = location.href;
    field.current?.removeAttribute("hidden");
    field.current?.focus();
    field.current?.select();
  };
  useEffect(() => suggest(""), [url]);
  useLayoutEffect(() => {
    const focus = (event: KeyboardEvent): void => {
      const isTyping = document.activeElement?.matches("input, textarea, select");
      if (event.key === "/" && !event.ctrlKey && !event.metaKey && !isTyping) open(event);
    };
    addEventListener("keydown", focus);
    return () => removeEventListener("keydown", focus);
  }, []);
  const submit = (event: Event): void => {
    event.preventDefault();
    suggest("");
    route(`/explorer${searchPath(cleanText(field.current?.value ?? ""))}`);
  };
  const step = (event: KeyboardEvent): void => {
    if (event.key === "Escape") suggest("");
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    const stops = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>("input, a")];
    stops[stops.indexOf(document.activeElement as HTMLElement) + by]?.focus();
  };
  return (
    <form role="search" onSubmit={submit} onKeyDown={step}>
      <input
        ref={field}
        type="search"
        hidden={isFolded}
        required
        autocomplete="off"
        aria-label={t("Search")}
        aria-keyshortcuts="/"
        placeholder={t("Address, hash or name")}
        onInput={({ currentTarget }) => {
          limitLength(currentTarget, MAX_LENGTH);
          suggest(currentTarget.validity.valid ? cleanText(currentTarget.value) : "", TYPING_MS);
        }}
      />
      <button onClick={(event) => isFolded && open(event)}>{t("Search")}</button>
      {typed.value !== "" && <Suggestions text={typed.value} />}
    </form>
  );
}
