import { signal, useSignal, type Signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { ifValid, type Unit } from "../../ui/text";

interface TypedAmount {
  readonly text: Signal<string>;
  /** Undefined while the text is invalid, and until the parser has loaded. */
  readonly amount: bigint | undefined;
  /** Rejects with `BAD_AMOUNT` if the text is invalid. */
  read(): Promise<bigint>;
}

const parser = signal<(text: string, unit: Unit) => bigint>();

async function loadParser(): Promise<(text: string, unit: Unit) => bigint> {
  const { readAmount } = await import("../../ui/typedAmount");
  parser.value = readAmount;
  return readAmount;
}

/** Manages an amount field. The parser loads when the user starts to type, because the page's size budget is tight. */
export function useTypedAmount(unit: Unit): TypedAmount {
  const text = useSignal("");
  const isEmpty = text.value === "";
  useEffect(() => {
    // If this fails, `read` reports it.
    if (!isEmpty) loadParser().catch(() => undefined);
  }, [isEmpty]);
  const read = async (): Promise<bigint> => {
    const submitted = text.value;
    return (await loadParser())(submitted, unit);
  };
  return { text, amount: ifValid(() => parser.value?.(text.value, unit)), read };
}
