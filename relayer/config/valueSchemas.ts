import * as z from "zod";
import { httpUrlProblem, publicUrlProblem } from "../../runtime/secretUrl";

export const checkedUrl = (problemOf: (url: string) => string | undefined) =>
  z.string().superRefine((url, context) => {
    const message = problemOf(url);
    if (message !== undefined) context.addIssue({ code: "custom", message });
  });

export const httpUrl = checkedUrl(httpUrlProblem);
/** An HTTP URL that is published or printed in full. */
export const publicHttpUrl = checkedUrl(publicUrlProblem);

export const milliseconds = (min: number, max: number): z.ZodInt =>
  z
    .int("Expected a whole number of milliseconds")
    .min(min, `Expected at least ${min} ms`)
    .max(max, `Expected at most ${max} ms`);

export const whole = (min: number, max: number): z.ZodInt =>
  z.int("Expected a whole number").min(min, `Expected at least ${min}`).max(max, `Expected at most ${max}`);
