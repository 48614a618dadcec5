import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { t } from "../../../ui/language";
import { Glyph } from "./Glyph";

const exit = (): void => void (document.fullscreenElement && document.exitFullscreen().catch(() => undefined));
const enter = (): void => void document.documentElement.requestFullscreen().catch(() => undefined);

/**
 * Switches the whole page to full screen, so that the site's bar stays visible. A board that filled the screen alone
 * could imitate the browser or a wallet. The button is absent where a page cannot do this, as on an iPhone.
 */
export function FullScreenButton() {
  const isOn = useSignal(Boolean(document.fullscreenElement));
  useEffect(() => {
    const update = (): void => {
      isOn.value = Boolean(document.fullscreenElement);
    };
    document.addEventListener("fullscreenchange", update);
    update();
    return () => {
      document.removeEventListener("fullscreenchange", update);
      // Other pages have no button to leave full screen, but a practice rematch replaces this table with another.
      setTimeout(() => document.querySelector(".table") ?? exit());
    };
  }, []);
  return document.fullscreenEnabled ? (
    <button class="round" aria-label={t("Full screen")} aria-pressed={isOn.value} onClick={isOn.value ? exit : enter}>
      <Glyph name={isOn.value ? "shrink" : "expand"} />
    </button>
  ) : null;
}
