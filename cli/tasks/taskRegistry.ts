import { TasksDSL } from "hardhat/internal/core/tasks/dsl";

// In the npm package, the task modules get this file in place of `hardhat/config`. They then define their tasks here,
// where they cannot replace those of a user's project.

export * as types from "hardhat/internal/core/params/argumentTypes";

export const registry = new TasksDSL();

export const task = (name: string, description: string): ReturnType<TasksDSL["task"]> =>
  registry.task(name, description);
