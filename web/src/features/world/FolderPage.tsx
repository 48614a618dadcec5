import { useSignal } from "@preact/signals";
import { render } from "preact";
import { TextField } from "../../ui/fields";
import { t } from "../../ui/language";
import { keyOf, parseCell } from "./land/grid";
import { World } from "./world";
import { WorldView } from "./WorldView";
import { cleanText } from "../../../../protocol/input/text";
import { splitList } from "../../ui/splitList";

/*
 * The standalone page at `world.html#servers=https://one,https://other&at=x,y`. It only lets users visit the world and
 * chat, because signing in with a passkey requires a domain.
 */

/** Polling interval for changes to the world. This standalone page has no event stream to notify it of updates. */
const REFRESH_MS = 61_000;

/**
 * Parses a list of URLs, separated by commas or whitespace, and returns their origins. Returns an empty array if any
 * entry is not an HTTP or HTTPS URL.
 */
function originsIn(text: string): readonly string[] {
  const given = splitList(cleanText(text));
  if (!given.every((each) => /^https?:\/\//.test(each))) return [];
  try {
    return given.map((each) => new URL(each).origin);
  } catch {
    return [];
  }
}

function FileServerForm() {
  const typed = useSignal("");
  const isWrong = useSignal(false);
  const submit = (event: Event): void => {
    event.preventDefault();
    const origins = originsIn(typed.value);
    isWrong.value = origins.length === 0;
    if (!isWrong.value) location.hash = `servers=${origins.join()}`;
  };
  return (
    <main>
      <h1>{t("World")}</h1>
      <p>
        {t(
          "Enter the URL of one or more sites or mirrors. Every file is verified, so a server cannot alter a building.",
        )}
      </p>
      <form class="column" onSubmit={submit}>
        <TextField label={t("Servers")} value={typed} />
        {isWrong.value && (
          <p class="problem" role="alert">
            {t("Enter URLs that start with https:// or http://.")}
          </p>
        )}
        <button class="primary">{t("Enter the world")}</button>
      </form>
    </main>
  );
}

function FolderPage({ world }: { readonly world: World }) {
  const { origins, here } = world.land;
  return (
    <main class="whole">
      <WorldView
        world={world}
        menu={
          <a class="button" href="#">
            {t("Servers")}
          </a>
        }
      >
        <a class="button" href={`${origins[0]}/world?at=${keyOf(here.value)}`} target="_blank" rel="noopener">
          {t("Play, buy and build on the site")}
        </a>
      </WorldView>
    </main>
  );
}

const settings = new URLSearchParams(location.hash.slice(1));
const origins = originsIn(settings.get("servers") ?? "");
const world = origins.length > 0 ? new World(origins, parseCell(settings.get("at"))) : undefined;
if (world) setInterval(() => document.hidden || world.land.refresh(), REFRESH_MS);
addEventListener("hashchange", () => location.reload());
render(world ? <FolderPage world={world} /> : <FileServerForm />, document.body);
