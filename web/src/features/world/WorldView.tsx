import "./world.css";
import { effect, useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { t } from "../../ui/language";
import { keyOf } from "./land/grid";
import { LandMap } from "./LandMap";
import { Town } from "./view/town";
import type { World } from "./world";

interface WorldViewProps {
  readonly world: World;
  /** Rendered next to the parcel's name. */
  readonly menu: ComponentChildren;
  /** Buttons for the actions that are available on the current parcel. */
  readonly children: ComponentChildren;
}

const isNight = (): boolean =>
  (document.documentElement.dataset.theme || (matchMedia("(prefers-color-scheme: dark)").matches && "dark")) === "dark";

/** Renders the 3D town and its controls. Falls back to the 2D map if WebGL is unavailable. */
export function WorldView({ world, menu, children }: WorldViewProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const isFlat = useSignal(false);
  const showsMap = useSignal(false);
  useEffect(() => {
    const close = open(world, canvas.current as HTMLCanvasElement);
    isFlat.value = world.town.value === undefined;
    return close;
  }, [world]);
  const here = world.land.here.value;
  const problem = world.content.value?.problem;
  const presence = world.presence.value;
  const isBuilding = world.draft.value !== undefined;
  return (
    <div class="world" data-at={keyOf(here)}>
      <canvas
        ref={canvas}
        hidden={isFlat.value}
        role="img"
        aria-label={t("The town. Walk with the arrow keys, or tap where you want to go.")}
      />
      <div class="world-bar">
        <h1>
          <bdi key={world.placeName()}>{world.placeName()}</bdi>{" "}
          <small key={keyOf(here)}>{`${here.x}, ${here.y}`}</small>
        </h1>
        {!isBuilding && <VrButton town={world.town.value} />}
        {!isBuilding && !isFlat.value && (
          <button
            aria-pressed={showsMap.value}
            onClick={() => {
              showsMap.value = !showsMap.value;
            }}
          >
            {t("Map")}
          </button>
        )}
        {!isBuilding && menu}
      </div>
      {(isFlat.value || showsMap.value) && !isBuilding && (
        <LandMap
          world={world}
          onTravel={() => {
            showsMap.value = false;
          }}
        />
      )}
      <div class="world-foot">
        {!isBuilding && presence && <presence.Log />}
        {world.land.isUnavailable.value && (
          <p role="alert">{t("No server is responding. The town will reload automatically.")}</p>
        )}
        {problem && (
          <p role="status" key={problem.message}>
            {t("This parcel is hidden. {why}", { why: problem.message })}{" "}
            {problem.code === "SLOW" && (
              <button onClick={() => world.setHidden(here, false)}>{t("Show anyway")}</button>
            )}
          </p>
        )}
        <div class="world-actions">{children}</div>
        {!isBuilding && <div class="world-chat-input">{presence && <presence.Input />}</div>}
      </div>
    </div>
  );
}

/** Interval at which failed requests are retried. */
const RETRY_MS = 10_000;

/**
 * Starts rendering the world on a canvas and connects to the Nostr relay for presence and chat. Returns a cleanup
 * function.
 */
function open(world: World, canvas: HTMLCanvasElement): () => void {
  const { land, onMove, gameName } = world;
  let town: Town | undefined;
  let isOpen = true;
  try {
    town = new Town(canvas, isNight(), { onMove, gameName, onOverload: (cell) => world.setHidden(cell, true) });
    town.arriveAt(land.here.value);
    town.updateAvatars({ key: "" }, []);
  } catch {
    // If the 3D view cannot be created, the map is shown instead.
  }
  world.town.value = town;
  const cleanups = [() => land.close(), () => town?.close()];
  let isShown = false;
  let isBusy = false;
  // Load game names first, because table signs need them. Load the chat code only after the first parcel.
  const complete = async (): Promise<void> => {
    if (!world.hasGames) await world.readGames();
    if (isOpen && !isShown) cleanups.push(effect(() => town?.show(world.contents.value)));
    isShown = true;
    await land.firstLoaded;
    if (world.presence.peek()) return;
    const { Presence, relayAmong } = await import("./talk/presence");
    const relay = await relayAmong(land.origins);
    if (!isOpen) return;
    const presence = new Presence(world, relay, world.server);
    world.presence.value = presence;
    cleanups.push(() => presence.close());
  };
  const attempt = (): void => {
    if (land.isUnavailable.peek()) void land.refresh();
    if (isBusy) return;
    isBusy = true;
    void complete()
      .catch(() => undefined)
      .then(() => {
        isBusy = false;
      });
  };
  attempt();
  const timer = setInterval(attempt, RETRY_MS);
  return () => {
    isOpen = false;
    clearInterval(timer);
    for (const cleanup of cleanups.reverse()) cleanup();
  };
}

function VrButton({ town }: { readonly town: Town | undefined }) {
  const isSupported = useSignal(false);
  useEffect(() => {
    navigator.xr?.isSessionSupported("immersive-vr").then(
      (is) => {
        isSupported.value = is;
      },
      () => undefined,
    );
  }, []);
  // Errors are ignored, because a rejection means that the visitor declined the browser's VR prompt.
  return town && isSupported.value ? (
    <button onClick={() => void town.enterVr().catch(() => undefined)}>{t("Enter VR")}</button>
  ) : null;
}
