#!/usr/bin/env node
"use strict";
// A package that npm built from a Git URL has no sources, only `dist/`.
const isBuilt = !require("node:fs").existsSync(`${__dirname}/launch`);
require(isBuilt ? "../dist/bin/launch/start.cjs" : "./launch/start.cjs");
