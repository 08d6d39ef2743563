// Prints one line for each panel of a dashboard: its rows, words and colours as @grafana/data computes them.
// Grafana's data source and panels are not in that package, so this file stands in for them.
//
//   node panels.mjs DASHBOARD PROMETHEUS_URL START_IN_UNIX_SECONDS
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

// The package expects a browser.
Object.defineProperties(globalThis, { window: { value: {} }, navigator: { value: { languages: ["en"] } } });
const grafana = createRequire(import.meta.url)("@grafana/data");
const theme = grafana.createTheme();

const [file, prometheus, start] = process.argv.slice(2);
// A scrape of the last second may not be stored yet.
const end = String(Math.max(Math.floor(Date.now() / 1000) - 1, Number(start) + 1));
const variables = {
  cluster: "election",
  application: "shop",
  node: ".*",
  method: ".*",
  __range: `${Number(end) - Number(start)}s`,
  __rate_interval: "15s",
};

/** Returns one frame for each series of a query. */
async function frames(target, defaults) {
  const query = target.expr.replace(/\$(\w+)/g, (_, name) => variables[name]);
  const parameters = new URLSearchParams({ query, start, end, time: end, step: "1" });
  const response = await fetch(`${prometheus}/api/v1/${target.instant ? "query" : "query_range"}?${parameters}`);
  if (!response.ok) throw new Error(`${query}: ${await response.text()}`);
  return (await response.json()).data.result.map(({ metric, value, values = [value] }) => {
    const config = { ...defaults, displayNameFromDS: grafana.renderLegendFormat(target.legendFormat, metric) };
    return grafana.createDataFrame({
      fields: [
        { name: "Time", type: "time", values: values.map((sample) => sample[0] * 1000) },
        { name: "Value", type: "number", values: values.map((sample) => Number(sample[1])), config },
      ],
    });
  });
}

function coloured(text, colour) {
  const names = ["green", "blue", "orange", "red", "text"];
  const hex = (name) => grafana.colorManipulator.asHexString(theme.visualization.getColorByName(name)).toLowerCase();
  return `${text} (${names.find((name) => hex(name) === hex(colour)) ?? colour})`;
}

function stat({ fieldConfig, options: { reduceOptions, textMode } }, data) {
  const values = grafana.getFieldDisplayValues({ data, fieldConfig, reduceOptions, theme, replaceVariables: String });
  return values.map(({ display }) => {
    const name = display.title ?? "";
    const value = grafana.formattedValueToString(display);
    const both = `${name} ${value}`;
    return coloured({ name, value_and_name: both, auto: values.length > 1 ? both : value }[textMode], display.color);
  });
}

/** Shows the latest state of each row. */
function timeline({ options }, data) {
  return data.map((frame) => {
    const [time, field] = frame.fields;
    const name = grafana.getFieldDisplayName(field, frame, data);
    if (time.values.at(-1) < Number(end) * 1000) return `${name} gap`;
    const value = field.values.at(-1);
    if (options.mergeValues && field.config.color.mode === "thresholds") {
      // Grafana then draws the step of the thresholds, and ignores the mappings.
      const step = grafana.getActiveThreshold(value, field.config.thresholds.steps);
      return `${name} ${step.value}+ (${step.color})`;
    }
    const { text, color } = field.display(value);
    return coloured(`${name} ${text}`, color);
  }).sort();
}

/** Shows the legend. Each line needs a name and a colour of its own. */
function timeseries({ title }, data) {
  const names = data.map((frame) => grafana.getFieldDisplayName(frame.fields[1], frame, data));
  const colours = data.map((frame) => grafana.getFieldSeriesColor(frame.fields[1], theme).color);
  if ([names, colours].some((all) => new Set(all).size < all.length)) {
    throw new Error(`${title} has lines that look alike: ${names} in ${colours}`);
  }
  return names.sort();
}

for (const panel of JSON.parse(readFileSync(file, "utf8")).panels.filter(({ type }) => type !== "row")) {
  const { defaults, overrides } = panel.fieldConfig;
  if (overrides.length > 0 || panel.transformations) {
    throw new Error(`${panel.title} has overrides or transformations; teach this script to apply them`);
  }
  const data = grafana.applyFieldOverrides({
    data: (await Promise.all(panel.targets.map((target) => frames(target, defaults)))).flat(),
    fieldConfig: panel.fieldConfig,
    fieldConfigRegistry: new grafana.FieldConfigOptionsRegistry(),
    replaceVariables: String,
    theme,
  });
  const show = { stat, timeseries, "state-timeline": timeline }[panel.type];
  console.log(`${panel.title}: ${show(panel, data).join("; ") || "empty"}`);
}
