/**
 * Returns the jobs to show. Rows that must keep their places stay, also if they no longer match, and new matches follow
 * them. So a button for all matches acts on no job that the table leaves out while it has room.
 *
 * @param {string[]} kept the ids of those rows
 * @param {any[]} jobs all jobs
 * @param {any[]} found those that match, in their order
 * @param {number} limit the most matches to show
 */
export function rowsOf(kept, jobs, found, limit) {
  const byId = new Map(jobs.map((job) => [job.id, job]));
  const rows = new Set(kept.flatMap((id) => byId.get(id) ?? []));
  const further = found.filter((job) => !rows.has(job));
  const room = Math.max(0, limit - (found.length - further.length));
  return { rows: [...rows, ...further.slice(0, room)], leftOut: Math.max(0, further.length - room) };
}
