// Command providers serves the demo's stand-ins for Stripe and two mail servers under public names with TLS, and
// also the dev chain and the S3 server that run beside it. It listens on all addresses, so world.sh gives it a network
// namespace of its own.
package main

import (
	"context"
	"crypto/tls"
	"flag"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"time"

	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/node/demo/mailbox"
)

const zone = "providers.example.net"

// The login on port 587. Both have characters that a URL must escape.
const (
	mailUser     = "films@example.org"
	mailPassword = "pa55wordOfTheMailServer/+ #%"
)

func main() {
	certFile := flag.String("cert", "", "PEM file with a certificate for *."+zone)
	keyFile := flag.String("key", "", "PEM file with its key")
	flag.Parse()

	log.Fatal(serve(*certFile, *keyFile))
}

func serve(certFile, keyFile string) error {
	cert, err := tls.LoadX509KeyPair(certFile, keyFile)
	if err != nil {
		return err
	}

	var broken faults
	mux := http.NewServeMux()
	if err := serveMail(mux, &tls.Config{Certificates: []tls.Certificate{cert}}, &broken); err != nil {
		return err
	}

	stripe, err := fakestripe.New(fakestripe.Config{
		URL:    "https://stripe." + zone,
		Client: http.DefaultClient,
		Hosts:  []string{"studio.films.example.org", "studio.cinema.example.org"},
	})
	if err != nil {
		return err
	}
	go stripe.Run(context.Background())
	broken.stripe = stripe

	node := &url.URL{Scheme: "http", Host: "127.0.0.1:8545"}
	chain := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(node) }}
	mux.Handle("chain."+zone+"/", chain)
	mux.Handle("chain."+zone+"/v2/{key}", broken.withKey(chain))
	mux.Handle("faults."+zone+"/{name}", &broken)
	mux.Handle("stripe."+zone+"/", asLocalhost(stripe.Handler()))
	// This proxy keeps the Host header, which requests to S3 sign.
	mux.Handle("s3."+zone+"/", httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: "127.0.0.1:7070"}))

	server := &http.Server{Handler: mux, ReadHeaderTimeout: 10 * time.Second}
	return server.ListenAndServeTLS(certFile, keyFile)
}

// serveMail starts two mail servers. The one on port 465 needs no login, and shows its messages at the host "mail".
// The one on port 587 has STARTTLS, requires a login, and shows them at the host "smtp".
func serveMail(mux *http.ServeMux, config *tls.Config, broken *faults) error {
	implicitTLS, err := tls.Listen("tcp", ":465", config)
	if err != nil {
		return err
	}
	open := mailbox.New(mailbox.Config{Content: broken.checkSender})
	go func() { log.Fatal(open.Serve(implicitTLS)) }()
	mux.Handle("mail."+zone+"/", asLocalhost(open.Handler()))

	submission, err := net.Listen("tcp", ":587")
	if err != nil {
		return err
	}
	login := func(user, password string) bool { return user == mailUser && password == mailPassword }
	withLogin := mailbox.New(mailbox.Config{TLS: config, Login: login, Content: broken.checkSender})
	go func() { log.Fatal(withLogin.Serve(submission)) }()
	mux.Handle("smtp."+zone+"/", asLocalhost(withLogin.Handler()))

	return nil
}

// asLocalhost rewrites the host as a reverse proxy would, because the stand-ins answer to no other name.
func asLocalhost(standIn http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Host = "localhost:443"
		standIn.ServeHTTP(w, r)
	})
}
