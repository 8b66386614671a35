package api

import (
	"cmp"
	"context"
	"net/http"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/api/rpc"
	"github.com/streamgate/streamgate/origin/events/statistics"
	"github.com/streamgate/streamgate/origin/rest"
)

// Statistics keeps sums for each video and day; *statistics.Store implements it.
type Statistics interface {
	LastDays(days int) statistics.Period
	Between(from, to string) (statistics.Period, error)
	Read(ctx context.Context, v model.Video, p statistics.Period) (statistics.Statistics, error)
	Analytics(ctx context.Context, q statistics.Query) (model.Analytics, error)
	Table(ctx context.Context, q statistics.Query, by string) (model.Analytics, error)
	Export(ctx context.Context, q statistics.Query, by string) (name string, csv []byte, err error)
	Plays(videos []model.VideoID, p statistics.Period) (map[model.VideoID]uint64, error)
	Erase(id model.VideoID) error
}

const (
	// defaultDays is the period of statistics if the request names none.
	defaultDays = 28
	// defaultTop and maxTop are how many of the most watched videos analytics list.
	defaultTop, maxTop = 10, 100
)

// periodIn reads ?days= or ?from=&to=. It refuses all other parameters but those in others.
func (s *Server) periodIn(r *http.Request, others ...string) (statistics.Period, error) {
	days, err := rest.NumberIn(r, "days", statistics.MaxDays, defaultDays, append(others, "from", "to")...)
	q := r.URL.Query()
	switch {
	case err != nil:
		return statistics.Period{}, err
	case q.Get("from") == "" && q.Get("to") == "":
		return s.Statistics.LastDays(days), nil
	case q.Get("days") != "":
		return statistics.Period{}, fault.At("origin/api.periodIn", fault.Invalid, "days", "give either days, or from and to")
	}
	return s.Statistics.Between(q.Get("from"), q.Get("to"))
}

// videoStatistics answers GET /v1/videos/{video}/statistics?days=&from=&to=.
func (s *Server) videoStatistics(w http.ResponseWriter, r *http.Request) error {
	period, err := s.periodIn(r)
	if err != nil {
		return err
	}
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return err
	}
	out, err := s.Statistics.Read(r.Context(), v, period)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}

// eraseStatistics answers DELETE /v1/videos/{video}/statistics.
func (s *Server) eraseStatistics(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	if _, err := s.Videos.Get(r.Context(), id); err != nil {
		return err
	}
	return rest.NoContent(w, s.Statistics.Erase(id))
}

// analyticsQuery reads the period, the video and the order. It refuses all other parameters but those in others.
func (s *Server) analyticsQuery(r *http.Request, others ...string) (q statistics.Query, err error) {
	if q.Period, err = s.periodIn(r, append(others, "video", "order")...); err != nil {
		return q, err
	}
	order := r.URL.Query().Get("order")
	if q.ByPlays = order == "plays"; !q.ByPlays && order != "" && order != "watch_time" {
		return q, fault.At("origin/api.analyticsQuery", fault.Invalid, "order", "%.20q: want watch_time or plays", order)
	}
	q.Video = model.VideoID(r.URL.Query().Get("video"))
	return q, nil
}

// analytics answers GET /v1/statistics?video=&days=&from=&to=&top=&order=&by=&format=.
func (s *Server) analytics(w http.ResponseWriter, r *http.Request) error {
	switch format := r.URL.Query().Get("format"); format {
	case "csv":
		if rpc.IsCall(r) {
			return fault.At("origin/api.analytics", fault.Invalid, "format", "for CSV, call ExportAnalytics")
		}
		return s.sendCSV(w, r, "by", "format")
	case "", "json":
	default:
		return fault.At("origin/api.analytics", fault.Invalid, "format", "%.20q: want json or csv", format)
	}
	q, err := s.analyticsQuery(r, "top", "by", "format")
	if err != nil {
		return err
	}
	q.Top, err = rest.NumberIn(r, "top", maxTop, defaultTop, "video", "days", "from", "to", "order", "by", "format")
	if err != nil {
		return err
	}
	var out model.Analytics
	if by := r.URL.Query().Get("by"); by == "" {
		out, err = s.Statistics.Analytics(r.Context(), q)
	} else {
		out, err = s.Statistics.Table(r.Context(), q, by)
	}
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}

// exportAnalytics answers GET /v1/statistics:export?by=&video=&days=&from=&to=&order=.
func (s *Server) exportAnalytics(w http.ResponseWriter, r *http.Request) error {
	return s.sendCSV(w, r, "by")
}

// sendCSV answers with a table of the analytics. Others are as in analyticsQuery.
func (s *Server) sendCSV(w http.ResponseWriter, r *http.Request, others ...string) error {
	q, err := s.analyticsQuery(r, others...)
	if err != nil {
		return err
	}
	name, csv, err := s.Statistics.Export(r.Context(), q, cmp.Or(r.URL.Query().Get("by"), "day"))
	if err != nil {
		return err
	}
	rest.SendCSVFile(w, name, csv)
	return nil
}

// playsOf returns the plays of some videos in the last ?plays_days= days, or nil without that parameter.
func (s *Server) playsOf(r *http.Request, videos []model.Video) (map[model.VideoID]uint64, error) {
	text := r.URL.Query().Get("plays_days")
	if text == "" {
		return nil, nil
	}
	days, err := strconv.Atoi(text)
	if err != nil || days < 1 || days > statistics.MaxDays {
		return nil, fault.At("origin/api.playsOf", fault.Invalid, "plays_days", "%.20q: want 1 to %d", text, statistics.MaxDays)
	}
	if err := needScope(account.CallerOf(r.Context()), account.SessionsRead); err != nil {
		return nil, err
	}
	ids := make([]model.VideoID, len(videos))
	for i, v := range videos {
		ids[i] = v.ID
	}
	return s.Statistics.Plays(ids, s.Statistics.LastDays(days))
}
