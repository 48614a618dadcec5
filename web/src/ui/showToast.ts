import { toast } from "./Toast";

const SHOWN_MS = 8_000;

/** Shows a toast. Its time runs only from the user's next input, because they may be in their wallet or another tab. */
export function showToast(text: string, path: string, inputs: EventTarget): void {
  const shown = { text, path };
  toast.value = shown;
  const hide = (): void => {
    if (toast.value === shown) toast.value = undefined;
  };
  for (const type of ["pointerdown", "keydown", "wheel"]) {
    inputs.addEventListener(type, () => setTimeout(hide, SHOWN_MS), { once: true });
  }
}
