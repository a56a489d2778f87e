// Collects the traffic that a frame shows: messages in flight, the featured request, and client details.
// During play, these are samples that a viewer can follow. In a pause, they depend only on the run and the
// instant.
// Boundary: listens to the run, and changes nothing in it.
import type { Flight, Note, Simulation, Survey } from '../../engine';
import { recordDelivery, recordRequest, reportClients } from './clients';
import type { ClientRecords } from './clients';
import { createExchanges, offer, playingRequest, reportRequest } from './exchanges';
import type { Exchanges } from './exchanges';
import { createFlights, isPassing, printFlights, refill, showExactly, takeFlight, takeLost } from './flights';
import type { Finder, Flights } from './flights';
import { withoutOvertaken } from './overtaken';
import { haveProgramsLeft, pausedRequest } from './pausedRequest';
import type { Frame } from '../protocol';
import { copyRequests, createRequests, followFlight, followNote } from './requests';
import type { Request, Requests } from './requests';
import { beginsDeployment } from '../frames/story';
import { createPlaces, learnPlaces } from './watching';
import type { Places } from './watching';

export interface Traffic {
  /** Returns the current names of all processes. A client exists from its first mention. */
  readonly names: () => readonly string[];
  readonly places: Places;
  readonly flights: Flights;
  requests: Requests;
  clients: ClientRecords;
  exchanges: Exchanges;
  /** Whether the run is seeking to another instant. No samples are taken meanwhile. */
  jumping: boolean;
}

export function createTraffic(names: Traffic['names']): Traffic {
  const places = createPlaces([]);
  return {
    names,
    places,
    flights: createFlights(places),
    requests: createRequests(),
    clients: new Map(),
    exchanges: createExchanges(),
    jumping: true,
  };
}

export function onFlight(traffic: Traffic, flight: Flight): void {
  const { places, flights, jumping } = traffic;
  if (Math.max(flight.from, flight.to) >= places.names.length) learnPlaces(places, traffic.names());
  if (flight.arrivesAt === null) takeLost(flights, flight);
  const request = followFlight(traffic.requests, flight, places);
  if (request) recordRequest(traffic.clients, request);
  else recordDelivery(traffic.clients, flight, traffic.requests.own, places);
  if (jumping) return;
  if (request) offer(traffic.exchanges, request);
  else if (!isPassing(flights, flight)) takeFlight(flights, flight);
}

export function onNote(traffic: Traffic, note: Note): void {
  if (beginsDeployment(note)) {
    traffic.requests = createRequests();
    traffic.exchanges = createExchanges();
    traffic.clients = new Map();
  }
  const request = followNote(traffic.requests, note);
  if (request) recordRequest(traffic.clients, request);
  if (request && !traffic.jumping) offer(traffic.exchanges, request);
}

/** Snapshots the traffic for a checkpoint, and returns a function that restores it. */
export function saveTraffic(traffic: Traffic): () => void {
  const requests = copyRequests(traffic.requests);
  const lost = [...traffic.flights.lost];
  const clients = new Map(traffic.clients);
  return () => {
    traffic.clients = new Map(clients);
    traffic.requests = copyRequests(requests);
    traffic.flights.lost = [...lost];
    learnPlaces(traffic.places, traffic.names());
  };
}

/** Refills the message rate limits and ages the featured request by `elapsedMs` of wall time. */
export function ageTraffic({ flights, exchanges }: Traffic, elapsedMs: number): void {
  refill(flights, elapsedMs);
  exchanges.age += elapsedMs;
}

/**
 * Returns the featured request without its outdated hops. If no hop is left, the next request will replace
 * it.
 */
function presentSample({ exchanges, requests }: Traffic, survey: Survey, now: number): Request | null {
  if (haveProgramsLeft(requests, now)) exchanges.shown = null;
  const sample = playingRequest(exchanges, now);
  const present = sample && withoutOvertaken(sample, requests, survey);
  if (present?.hops.length === 0 && (present !== sample || present.done)) exchanges.age = Infinity;
  return present;
}

/**
 * Returns a frame's messages, featured request and client details. With `exact`, the samples are replaced by
 * what is in flight at this instant, and play continues from that.
 */
export function printTraffic(
  traffic: Traffic,
  simulation: Pick<Simulation, 'now' | 'read' | 'config' | 'flights'>,
  { survey, exact }: { readonly survey: Survey; readonly exact: boolean },
): Pick<Frame, 'flights' | 'exchanges' | 'clientDetails'> {
  const { now, config } = simulation;
  if (exact) {
    learnPlaces(traffic.places, traffic.names());
    showExactly(traffic.flights, simulation.flights(), now);
    traffic.exchanges = createExchanges(pausedRequest(traffic.requests, simulation, survey));
  } else if (traffic.jumping) return { flights: new Float64Array(), exchanges: [] };
  const request = exact ? traffic.exchanges.shown : presentSample(traffic, survey, now);
  const change = exact ? {} : { changedAt: traffic.requests.lastChangeAt };
  const find: Finder = (name) =>
    (typeof name === 'number'
      ? simulation.read(({ run }) => run.claims.get(name))
      : [...survey.nodes, ...survey.sentinels].find(({ id, address }) => name === id || name === address)
          ?.index) ?? -1;
  return {
    flights: printFlights(traffic.flights, now, find),
    clientDetails: reportClients(traffic.clients, traffic.requests.own, traffic.places, simulation),
    exchanges: request ? [{ ...reportRequest(request, config.deployment === 'cluster'), ...change }] : [],
  };
}
