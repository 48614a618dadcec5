/* The preview page of `cos-gamenet dev`. Menu choices are stored in the query string, so they survive a reload. */
import { equipmentId } from "../../protocol/game/assetId";
import { hexToBytes } from "../../protocol/hex";
import { frameBoard, type Frame } from "../board/frame";
import type { Position } from "../board/host";
import { LocalTable } from "../board/localTable";
import type { EvmRules } from "../rules/evmRules";
import { TEST_GAME_ID, explainedRules } from "../rules/testRules";
import { add, menu, type Preview } from "./devControls";
import type { DevGame } from "./devGame";

const STYLE = `:root { color-scheme: light dark; font-family: system-ui } form, main { display: flex; flex-wrap: wrap; gap: 1rem }
  iframe { display: block; width: 358px; height: 440px; margin-top: 0.5rem; border: 1px solid; border-radius: 1rem }`;

async function describe(rules: Pick<EvmRules, "score">, { state, seats, shares }: Position): Promise<string> {
  if (shares === null) return `State ${state}`;
  const result = seats === 1 ? `score ${await rules.score(hexToBytes(state))}` : `shares ${shares.join(" : ")}`;
  return `State ${state}. Game over, with ${result}`;
}

async function show(): Promise<void> {
  const game = (await (await fetch("/game")).json()) as DevGame;
  if ("problem" in game) return void add(document.body, "pre", game.problem);
  const { manifest, compiled } = game;
  document.title = add(document.body, "h1", manifest.name).textContent;
  const form = add(document.body, "form");
  const status = add(document.body, "p");
  const failure = add(document.body, "p");
  const main = add(document.body, "main");
  failure.role = "alert";
  const seats = Number(
    menu(
      form,
      "Seats",
      manifest.tables.map((each) => [each.seats, `${each.seats}`]),
    ),
  );
  const language = menu(
    form,
    "Language",
    ["en", ...Object.keys(manifest.translations)].map((tag) => [tag, tag]),
  );
  Object.assign(add(form, "button", "New game"), { type: "button", onclick: () => location.reload() });
  const preview = { manifest, compiled, seats, language, form, status, failure, main };
  return manifest.live ? (await import("./devLive")).previewMatch(preview) : previewTable(preview);
}

async function previewTable({ manifest, compiled, seats, language, status, failure, main }: Preview): Promise<void> {
  const rules = await explainedRules(compiled, ({ message }) => {
    failure.textContent = message;
    return undefined;
  });
  const items: bigint[] = [];
  // Create one board for each seat, and a last one for a spectator.
  const boards = Array.from({ length: seats + 1 }, (_, seat) => {
    const box = add(main, "section");
    const name = seat < seats ? `Seat ${seat + 1}` : "Spectator";
    if (seat === seats) add(box, "span", name);
    const isBot =
      seat < seats &&
      menu(box, name, [
        ["", "person"],
        ["bot", "bot"],
      ]) !== "";
    const owned = manifest.items.map((item) => [equipmentId(TEST_GAME_ID, item.number), item.name] as const);
    if (seat < seats) items.push(BigInt(owned.length > 0 && menu(box, `Item ${seat + 1}`, [[0, "none"], ...owned])));
    const frame = Object.assign(document.createElement("iframe"), { title: name });
    const framed = frameBoard(frame as Frame, {
      url: "/board",
      isBot,
      language,
      async play(move) {
        failure.textContent = "";
        const error = seat < seats ? await table?.play(seat, move) : "BUSY";
        if (error !== undefined) status.textContent = `${name}: move ${move.move} was rejected (${error})`;
        return error;
      },
    });
    box.append(frame);
    return framed;
  });
  const showAll = (positions: readonly Position[]): void => {
    const [first] = positions as [Position];
    void describe(rules, first).then((text) => {
      status.textContent = text;
    });
    const names = positions.map((_, seat) => `Seat ${seat + 1}`);
    boards.forEach((board, seat) =>
      board.show({ ...(positions[seat] ?? { ...first, seat: null, note: null, canPlay: false }), names }),
    );
  };
  // Each new single-player game gets another seed, as it would on another day.
  const table = await LocalTable.start(
    rules,
    items,
    showAll,
    crypto.getRandomValues(new Uint8Array(seats === 1 ? 32 : 0)),
  );
  if (table === undefined) status.textContent = "The rules could not start a game for this table.";
}

add(document.head, "style", STYLE);
new EventSource("/changes").onmessage = () => location.reload();
show().catch((error: Error) => add(document.body, "pre", error.message));
